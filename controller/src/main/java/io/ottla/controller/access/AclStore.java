package io.ottla.controller.access;

import io.ottla.controller.decide.ApiError;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ACLs of an authorizer that is a plug-in. The methods wait for it. */
public interface AclStore {
    /** Returns an entry for each ACL: its error, or empty for success. */
    List<Optional<ApiError>> create(List<Acl> acls);

    /** Returns an entry for each filter. */
    List<Deletion> delete(List<AclFilter> filters);

    List<Acl> find(AclFilter filter);

    /** @param matches the ACLs that the filter has matched, each with an error if it was not removed */
    record Deletion(Optional<ApiError> error, Map<Acl, Optional<ApiError>> matches) {}
}
