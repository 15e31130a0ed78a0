package io.ottla.junit.manual;

import java.util.concurrent.ThreadLocalRandom;

/** Keys that spread the records of one customer over several partitions. */
final class HotKeyExample {
    private HotKeyExample() {}

    static String compoundKey(String customer, String orderId) {
        return customer + "/" + orderId;
    }

    static String saltedKey(String customer) {
        return customer + "#" + ThreadLocalRandom.current().nextInt(16);
    }

    static String customerOf(String saltedKey) {
        return saltedKey.replaceFirst("#[0-9]+$", "");
    }
}
