package io.ottla.broker.console.session;

import io.ottla.broker.api.web.secure.Proof;
import io.ottla.broker.console.oidc.Grant;
import io.ottla.broker.console.request.Refusal;
import io.ottla.storage.budget.HeapBytes;

/** What a session keeps of its login. The console needs it for each of its connections to a broker. */
public sealed interface SessionLogin {
    /** Returns the password or the current token. May wait for the OpenID provider. */
    Proof proof() throws Refusal;

    /** True if the login is known to have ended. Does not wait. */
    boolean hasEnded();

    /** The heap that the password or the tokens take. */
    long heapBytes();

    /** A login by the form. */
    record Password(Proof proof) implements SessionLogin {
        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public long heapBytes() {
            return HeapBytes.of(proof.secret());
        }
    }

    /** A login by single sign-on. */
    record SignedOn(Grant grant) implements SessionLogin {
        @Override
        public Proof proof() throws Refusal {
            return new Proof.Token(grant.token());
        }

        @Override
        public boolean hasEnded() {
            return grant.hasEnded();
        }

        @Override
        public long heapBytes() {
            return grant.heapBytes();
        }
    }
}
