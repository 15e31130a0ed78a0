package io.ottla.s3;

import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.util.HashMap;
import java.util.Map;

/** Opens the stores of tests, only where the network has nothing but loopback. */
final class Stores {
    static final int PART_BYTES = 5 << 20;

    private Stores() {}

    static ObjectStore open(Map<String, String> changes) {
        return open(changes, Map.of());
    }

    /** @param changes an empty value removes its key */
    static ObjectStore open(Map<String, String> changes, Map<String, String> variables) {
        OwnNetwork.require();
        Map<String, String> keys = new HashMap<>(SeaweedFs.KEYS);
        keys.put("s3.multipart.upload.part.size", Integer.toString(PART_BYTES));
        keys.putAll(changes);
        keys.values().removeIf(String::isEmpty);
        return new S3Store(
                new S3Settings(new StoreSettings.S3(keys.get(S3Settings.BUCKET), keys)), new Routes(variables::get));
    }
}
