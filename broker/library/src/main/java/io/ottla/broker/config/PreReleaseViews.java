package io.ottla.broker.config;

import io.ottla.broker.logs.HousekeepingIntervals;
import io.ottla.broker.net.ServerSettings;

/**
 * Translates between today's settings and the shapes that the pre-releases 9410734 and 51da2798 gave them, so that
 * programs which were compiled against those still run. The broker itself uses none of these shapes.
 *
 * <p>A record gets its former accessors from an interface here.
 * The former types must keep their names, so they lie in this package and in {@code io.ottla.broker.sasl}.
 */
@SuppressWarnings("deprecation")
public final class PreReleaseViews {
    private PreReleaseViews() {}

    /** The former accessors of {@link NetworkSettings}. */
    public interface OfNetwork {
        ServerSettings server();

        /** @deprecated use {@link #server} */
        @Deprecated
        default int ioThreads() {
            return server().ioThreads();
        }

        /** @deprecated use {@link #server} */
        @Deprecated
        default NetworkSettings.Sockets sockets() {
            var sockets = server().sockets();
            return new NetworkSettings.Sockets(
                    sockets.sendBufferBytes(), sockets.receiveBufferBytes(), sockets.backlog());
        }

        /** @deprecated use {@link #server} */
        @Deprecated
        default NetworkSettings.Connections connections() {
            var limits = server().connections();
            return new NetworkSettings.Connections(
                    limits.max(),
                    limits.maxPerIp(),
                    limits.maxPerIpOverrides(),
                    limits.maxCreationRate(),
                    limits.maxIdleMs(),
                    new NetworkSettings.ListenerLimits(
                            limits.ofListeners().max(), limits.ofListeners().maxCreationRate()));
        }

        /**
         * The broker limits only the bytes of requests, so {@code maxInFlight} is {@link Integer#MAX_VALUE}.
         *
         * @deprecated use {@link #server}
         */
        @Deprecated
        default NetworkSettings.Requests requests() {
            var limits = server().requests();
            return new NetworkSettings.Requests(limits.maxFrameBytes(), Integer.MAX_VALUE, limits.maxInFlightBytes());
        }
    }

    /** The former accessors of {@link StorageSettings}. */
    public interface OfStorage {
        HousekeepingIntervals housekeeping();

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default long flushSchedulerIntervalMs() {
            return housekeeping().flushMs();
        }

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default long recoveryPointCheckpointIntervalMs() {
            return housekeeping().recoveryPointMs();
        }

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default long logStartOffsetCheckpointIntervalMs() {
            return housekeeping().logStartMs();
        }

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default long highWatermarkCheckpointIntervalMs() {
            return housekeeping().highWatermarkMs();
        }

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default long retentionCheckIntervalMs() {
            return housekeeping().retentionMs();
        }

        /** @deprecated use {@link #housekeeping} */
        @Deprecated
        default int producerIdExpiryCheckIntervalMs() {
            return Math.clamp(housekeeping().producerExpiryMs(), 0, Integer.MAX_VALUE);
        }
    }

    static Security security(SecurityProtocol protocol) {
        if (protocol.authenticated()) {
            throw new SettingsException("a listener with " + protocol + " needs the settings of its logins");
        }
        return protocol.encrypted() ? new Security.Tls() : Security.PLAIN;
    }
}
