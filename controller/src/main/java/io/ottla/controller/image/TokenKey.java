package io.ottla.controller.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.controller.image.SecurityImage.DelegationToken;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.pcollections.TreePMap;

/**
 * The secret from which the passwords of all delegation tokens are computed ({@code delegation.token.secret.key}). The
 * passwords are not stored, so each node needs the same secret. Any thread may use this key.
 */
public final class TokenKey {
    private static final String ALGORITHM = "HmacSHA512";

    private final SecretKeySpec key;
    private volatile Index known = new Index(TreePMap.empty(), Map.of());

    /** The ids of tokens by their HMACs. Immutable. */
    private record Index(TreePMap<String, DelegationToken> tokens, Map<OctetString, String> ids) {}

    /** @param secret not empty */
    public TokenKey(String secret) {
        this.key = new SecretKeySpec(secret.getBytes(UTF_8), ALGORITHM);
    }

    /** The HMAC of a token's id. Clients name the token by these bytes. */
    public byte[] hmac(String tokenId) {
        return mac().doFinal(tokenId.getBytes(UTF_8));
    }

    /** The password with which clients log in by SCRAM. Their user name is the token's id. */
    public String password(String tokenId) {
        return Base64.getEncoder().encodeToString(hmac(tokenId));
    }

    /** Finds the token with this HMAC. Computes the HMAC of each token once. */
    public Optional<String> idOf(OctetString hmac, TreePMap<String, DelegationToken> tokens) {
        Index index = known;
        String id = index.ids().get(hmac);
        if (id == null && index.tokens() != tokens) {
            index = index(tokens, index.ids());
            known = index;
            id = index.ids().get(hmac);
        }
        return Optional.ofNullable(id).filter(tokens::containsKey);
    }

    private Index index(TreePMap<String, DelegationToken> tokens, Map<OctetString, String> before) {
        Map<OctetString, String> ids = new HashMap<>(before);
        ids.values().retainAll(tokens.keySet());
        Set<String> old = new HashSet<>(ids.values());
        for (String id : tokens.keySet()) {
            if (!old.contains(id)) {
                ids.put(OctetString.copyOf(ByteBuffer.wrap(hmac(id))), id);
            }
        }
        return new Index(tokens, ids);
    }

    private Mac mac() {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
        }
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "TokenKey";
    }
}
