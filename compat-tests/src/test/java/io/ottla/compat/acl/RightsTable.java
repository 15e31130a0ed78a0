package io.ottla.compat.acl;

import java.util.List;
import java.util.stream.Stream;

/**
 * The rights that each API needs. Each row has a request for resources that do not exist. So the request changes
 * nothing, even if it is allowed.
 */
final class RightsTable {

    private RightsTable() {}

    static List<Row> rows() {
        return Stream.of(
                        RecordRights.rows(),
                        GroupRights.rows(),
                        StreamsRights.rows(),
                        AdminRights.rows(),
                        NodeRights.rows())
                .flatMap(List::stream)
                .toList();
    }
}
