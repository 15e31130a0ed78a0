package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.console.request.Refusal;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The logins that are in progress at the provider. They take no memory, so strangers who begin millions of logins
 * displace nobody. All that a login needs is derived from its state and from a key that only this node has:
 *
 * <pre>
 *  state    = time . random . HMAC("state", time . random, the browser's cookie, the page's address)
 *  nonce    = HMAC("nonce", state)
 *  verifier = HMAC("verifier", state)
 * </pre>
 *
 * <p>Only the states of callbacks that are in progress or have succeeded are kept, so that each callback works once.
 * Any thread may use this class.
 */
final class LoginAttempts {
    static final long LIFE_MS = 10 * 60_000L;

    /** Beyond this limit, the oldest state is forgotten. The provider still refuses to redeem its code again. */
    static final int USED_MAX = 10_000;

    private static final String HASH = "HmacSHA256";
    private static final int RANDOM_BYTES = 32;
    private static final Pattern BROWSER_KEY = Pattern.compile("[\\w-]{43}");
    private static final Pattern STATE = Pattern.compile("(\\d{1,15})\\.([\\w-]{43})\\.[\\w-]{43}");

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(randomBytes(), HASH);
    private final LongSupplier clockMs;

    /** The time at which each login began, by its state. */
    private final Map<String, Long> used = new ConcurrentHashMap<>();

    /**
     * One login.
     *
     * @param page the address of the console's page, which is the redirect URI
     * @param verifier the code verifier of PKCE
     */
    record Attempt(URI page, String state, String nonce, Secret verifier) {}

    LoginAttempts(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Returns the value for a browser's cookie. A browser keeps its value, so that several tabs can log in at once. */
    String browserKey(List<String> cookies) {
        return cookies.stream()
                .filter(BROWSER_KEY.asMatchPredicate())
                .findFirst()
                .orElseGet(() -> text(randomBytes()));
    }

    Attempt begin(String browserKey, URI page) {
        return attempt(page, state(clockMs.getAsLong(), text(randomBytes()), browserKey, page));
    }

    /**
     * Returns the login of a callback, and marks the callback as used.
     *
     * @param cookies the browser's keys. Some may belong to other consoles on the same host
     */
    Attempt claim(String state, List<String> cookies, URI page) throws Refusal {
        Matcher parts = STATE.matcher(state);
        if (!parts.matches()) {
            throw foreign();
        }
        long begunAtMs = Long.parseLong(parts.group(1));
        if (isOver(begunAtMs)) {
            throw Refusal.wrong("the login has taken more than " + LIFE_MS / 60_000 + " minutes: log in again");
        }
        if (cookies.stream().noneMatch(cookie -> isSame(state, state(begunAtMs, parts.group(2), cookie, page)))) {
            throw foreign();
        }
        makeRoom();
        if (used.putIfAbsent(state, begunAtMs) != null) {
            throw Refusal.wrong("this response of the OpenID provider was used before: log in again");
        }
        return attempt(page, state);
    }

    /** Forgets a login whose callback has failed. Anybody can cause such callbacks, so they must not fill the memory. */
    void release(Attempt attempt) {
        used.remove(attempt.state());
    }

    int usedCount() {
        return used.size();
    }

    private static Refusal foreign() {
        return Refusal.wrong("this browser has not begun this login at this broker, or the broker has restarted: log in"
                + " again. Allow cookies for this page. A proxy must pass them on, and always to the same broker");
    }

    private void makeRoom() {
        used.values().removeIf(this::isOver);
        int excess = used.size() + 1 - USED_MAX;
        if (excess > 0) {
            used.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .limit(excess)
                    .forEach(oldest -> used.remove(oldest.getKey()));
        }
    }

    /** The beginning seems to be in the future if the clock was set back. */
    private boolean isOver(long begunAtMs) {
        return Math.abs(clockMs.getAsLong() - begunAtMs) >= LIFE_MS;
    }

    private Attempt attempt(URI page, String state) {
        return new Attempt(page, state, hash("nonce", state), new Secret(hash("verifier", state)));
    }

    private String state(long begunAtMs, String unique, String browserKey, URI page) {
        String id = begunAtMs + "." + unique;
        return id + "." + hash("state", id, browserKey, page.toString());
    }

    private static boolean isSame(String given, String expected) {
        return MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    /** @param parts neither a header nor an address can have a line break, so the parts stay apart */
    private String hash(String... parts) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(key);
            return text(mac.doFinal(String.join("\n", parts).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
