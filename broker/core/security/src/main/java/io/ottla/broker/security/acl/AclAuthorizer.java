package io.ottla.broker.security.acl;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.Denial;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.access.Standing;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Decides what clients may do. The rules are in the settings, and in the ACLs of the newest cluster image. Any thread
 * may ask.
 *
 * <p>Until the newest ACLs are loaded, only super users may do anything. Controllers connect earlier, to elect a
 * leader. So they must be super users.
 */
public final class AclAuthorizer implements Authorizer {
    private final AccessPolicy policy;
    private final Supplier<ClusterImage> images;
    private final AuditLog audit;
    private final Rulings rulings = new Rulings();
    private final AnswersOfAny answersOfAny = new AnswersOfAny();
    private volatile boolean isLoaded;

    public AclAuthorizer(AccessPolicy policy, Supplier<ClusterImage> images) {
        this(policy, images, new AuditLog(System::nanoTime));
    }

    AclAuthorizer(AccessPolicy policy, Supplier<ClusterImage> images, AuditLog audit) {
        this.policy = policy;
        this.images = images;
        this.audit = audit;
    }

    /** Called when the images have the newest ACLs. */
    public void aclsAreLoaded() {
        isLoaded = true;
    }

    @Override
    public Access accessOf(Principal principal, ConnectionInfo connection, ApiKey api) {
        return new Rights(this, principal, connection.remote().getAddress(), api, new AtomicReference<>());
    }

    private static Asker askerOf(Principal principal, InetAddress address) {
        return new Asker(principal.toString(), address.getHostAddress(), principal.groups());
    }

    private AclBook acls() {
        return images.get().security().acls();
    }

    /** The rights of one client in one request. */
    private record Rights(
            AclAuthorizer authorizer,
            Principal principal,
            InetAddress address,
            ApiKey api,
            AtomicReference<Denial> firstDenial)
            implements Access {

        private Asker asker() {
            return askerOf(principal, address);
        }

        private Ruling ruling(Operation operation, ResourceKind kind, String name) {
            Ruling ruling = authorizer.policy.ruling(authorizer.acls(), asker(), operation, kind, name);
            return authorizer.isLoaded || ruling == Ruling.SUPER_USER ? ruling : Ruling.NOT_LOADED;
        }

        private Ruling rememberedRuling(Operation operation, ResourceKind kind, String name) {
            if (!authorizer.isLoaded) {
                return ruling(operation, kind, name);
            }
            AclBook acls = authorizer.acls();
            return authorizer.rulings.ruling(
                    acls,
                    new Rulings.Question(principal, address, operation, kind, name),
                    () -> authorizer.policy.ruling(acls, asker(), operation, kind, name));
        }

        @Override
        public Optional<Standing> standing() {
            return Optional.of(Standing.of(asker(), authorizer.policy));
        }

        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            Ruling ruling = rememberedRuling(operation, kind, name);
            if (AuditLog.has(ruling)) {
                authorizer.audit.decided(ruling, new AuditLog.Question(asker(), api, operation, kind, name));
            }
            if (!ruling.isAllowed()) {
                firstDenial.compareAndSet(null, new Denial(operation, kind, name, ruling));
            }
            return ruling.isAllowed();
        }

        @Override
        public Optional<Denial> denial() {
            return Optional.ofNullable(firstDenial.get());
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return ruling(operation, kind, name).isAllowed();
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            if (!authorizer.isLoaded) {
                // Only super users may do anything yet, so the name does not matter.
                return ruling(operation, kind, "any").isAllowed();
            }
            AclBook acls = authorizer.acls();
            Asker asker = asker();
            return authorizer.answersOfAny.answer(
                    acls,
                    new AnswersOfAny.Question(asker, operation, kind),
                    asked -> authorizer.policy.mayWithAny(acls, asker, operation, kind));
        }

        @Override
        public Access of(Principal ofPrincipal, InetAddress ofAddress, RequestHeader header) {
            return new Rights(
                    authorizer, ofPrincipal, ofAddress, ApiKey.find(header.requestApiKey()), new AtomicReference<>());
        }
    }
}
