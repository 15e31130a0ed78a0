package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A protocol that a member supports, with its metadata. For consumers, the protocol is an assignor.
 *
 * @param metadata opaque to the coordinator. Do not move its position
 */
public record MemberProtocol(String name, ByteBuffer metadata) {

    /** Copies the protocols of a request. If a name occurs twice, the first entry counts. */
    public static List<MemberProtocol> copyOf(List<JoinGroupRequestProtocol> requested) {
        Set<String> names = new LinkedHashSet<>();
        List<MemberProtocol> protocols = new ArrayList<>(requested.size());
        for (JoinGroupRequestProtocol protocol : requested) {
            if (names.add(protocol.name())) {
                protocols.add(new MemberProtocol(protocol.name(), MemberBytes.copyOf(protocol.metadata())));
            }
        }
        return List.copyOf(protocols);
    }
}
