package io.ottla.broker.config;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.raft.RaftTimeouts;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;

/** Reads the members of the metadata quorum from the settings, and checks them against the node's roles. */
final class QuorumReader {
    private static final String VOTERS = "controller.quorum.voters";
    private static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    private final ConfigValues values;
    private final NodeSettings node;
    private final List<Listener> listeners;

    /** @param listeners the controller listeners of this node */
    QuorumReader(ConfigValues values, NodeSettings node, List<Listener> listeners) {
        this.values = values;
        this.node = node;
        this.listeners = listeners;
    }

    QuorumSettings read(long foundingMs) {
        List<QuorumSettings.Voter> voters =
                values.list(VOTERS).stream().map(QuorumReader::voter).toList();
        List<HostAndPort> servers = values.list(BOOTSTRAP_SERVERS).stream()
                .map(QuorumReader::address)
                .toList();
        boolean hasOthers = voters.isEmpty()
                ? !areOwn(servers)
                : voters.stream().anyMatch(voter -> voter.nodeId() != node.nodeId());
        checkVoters(voters);
        boolean namesNoNode = voters.isEmpty() && servers.isEmpty();
        checkReachable(hasOthers, namesNoNode);
        return new QuorumSettings(
                voters,
                ListenerReader.normalised(
                        values.list("controller.listener.names").getFirst()),
                hasOthers,
                hasOthers || !node.isBroker() || (!listeners.isEmpty() && !namesNoNode),
                // A single node looks for no other nodes.
                joining(hasOthers ? servers : List.of(), foundingMs));
    }

    private ControllerSettings.Quorum joining(List<HostAndPort> servers, long foundingMs) {
        return new ControllerSettings.Quorum(
                servers,
                node.isController() && values.booleanValue("controller.quorum.auto.join.enable"),
                new RaftTimeouts(
                        values.intValue("controller.quorum.election.timeout.ms"),
                        values.intValue("controller.quorum.fetch.timeout.ms"),
                        values.intValue("controller.quorum.request.timeout.ms"),
                        values.intValue("controller.quorum.retry.backoff.ms"),
                        foundingMs));
    }

    private void checkVoters(List<QuorumSettings.Voter> voters) {
        if (voters.stream().map(QuorumSettings.Voter::nodeId).distinct().count() < voters.size()) {
            throw SettingsException.wrong(VOTERS, String.join(",", values.list(VOTERS)), "each node id once");
        }
        boolean isVoter = voters.stream().anyMatch(voter -> voter.nodeId() == node.nodeId());
        if (!voters.isEmpty() && isVoter != node.isController()) {
            throw SettingsException.wrong(
                    VOTERS,
                    String.join(",", values.list(VOTERS)),
                    node.isController()
                            ? "a list with this node, " + node.nodeId() + "@host:port, since it has the role controller"
                            : "a list without this node, " + node.nodeId() + ", since it lacks the role controller");
        }
    }

    private void checkReachable(boolean hasOthers, boolean namesNoNode) {
        if (!node.isController() && namesNoNode) {
            throw new SettingsException("a broker needs to know its controllers: set " + BOOTSTRAP_SERVERS
                    + " to a list of host:port, or add controller to process.roles");
        }
        if (node.isController() && listeners.isEmpty() && (hasOthers || !node.isBroker())) {
            throw new SettingsException("the other nodes of the cluster cannot reach this controller: add the listener "
                    + values.list("controller.listener.names").getFirst() + " to listeners");
        }
    }

    /** Tells if all addresses are those of this node. */
    private boolean areOwn(List<HostAndPort> servers) {
        if (node.isController() && listeners.isEmpty() && servers.size() == 1) {
            // Other nodes cannot reach a controller without a listener, so it is the only node of its cluster. The one
            // server in the list is then this node.
            return true;
        }
        return servers.stream().allMatch(this::isOwn);
    }

    private boolean isOwn(HostAndPort server) {
        for (Listener listener : listeners) {
            boolean isAdvertised = listener.advertised()
                    .filter(told -> told.port() == server.port() && told.host().equals(server.host()))
                    .isPresent();
            if (isAdvertised
                    || (listener.port() == server.port()
                            && (listener.host().equals(server.host()) || isThisMachine(server.host())))) {
                return true;
            }
        }
        return false;
    }

    /** Tells if a host is this machine. A name that cannot be looked up yet is compared with the machine's own. */
    private static boolean isThisMachine(String host) {
        if (LOOPBACK.contains(host)) {
            return true;
        }
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
        } catch (UnknownHostException | SocketException unknown) {
            return host.equals(ownName()) || host.startsWith(ownName() + ".");
        }
    }

    private static String ownName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }

    private static QuorumSettings.Voter voter(String entry) {
        int at = entry.indexOf('@');
        HostAndPort address = address(entry.substring(at + 1));
        return new QuorumSettings.Voter(
                Integer.parseInt(entry.substring(0, at)), new Endpoint(address.host(), address.port()));
    }

    private static HostAndPort address(String entry) {
        return HostAndPort.parse(entry).orElseThrow();
    }
}
