package io.ottla.broker.control.link;

import io.ottla.controller.CommandReply;
import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.RegisterController;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.MetadataVersion;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's controller registered in the metadata (KIP-919). If the registration is missing or outdated, sends
 * a new one to the active controller. A feature's level can be raised only if all registered controllers support the
 * new level. Called on the controller's thread.
 */
public final class ControllerRegistrar implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRegistrar.class);

    private final ControllerLink link;
    private final ControllerRegistration own;
    /** True while a request to register is unanswered. The answer may come on another thread. */
    private final AtomicBoolean isAsking = new AtomicBoolean();

    /** @param own the registration of this node's controller */
    public ControllerRegistrar(ControllerLink link, ControllerRegistration own) {
        this.link = link;
        this.own = own;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        boolean isPossible = after.features()
                .metadataVersion()
                .filter(MetadataVersion::hasControllerRegistration)
                .isPresent();
        if (isPossible && !isKnown(after) && isAsking.compareAndSet(false, true)) {
            link.registerController(new RegisterController(own), new Registered());
        }
    }

    /**
     * True if the image has this controller with the same listeners, features and rack. The incarnation id may differ, since
     * a controller that becomes active registers itself with a new id. An active controller of Kafka or of an earlier
     * release drops the rack, so each start sends the rack only until one registration is written.
     */
    private boolean isKnown(ClusterImage image) {
        ControllerRegistration known = image.nodes().controllers().get(own.id());
        return known != null
                && known.listeners().equals(own.listeners())
                && known.features().equals(own.features())
                && (known.rack().equals(own.rack()) || known.incarnationId().equals(own.incarnationId()));
    }

    /** Takes the answer to a registration. After a refusal, the next image leads to another attempt. */
    private final class Registered implements CommandReply<Boolean> {
        @Override
        public void done(Boolean isWritten) {
            isAsking.set(false);
        }

        @Override
        public void refused(ApiError error) {
            LOG.warn("Controller {} cannot register with the active controller: {}", own.id(), error);
            isAsking.set(false);
        }
    }
}
