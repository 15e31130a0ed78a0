package io.ottla.s3;

import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.util.HashMap;
import java.util.Map;

/** Opens the stores of tests, always with keys, region and endpoint. */
final class Stores {
    static final int PART_BYTES = 5 << 20;

    private Stores() {}

    static ObjectStore open(Map<String, String> changes) {
        OwnNetwork.require();
        Map<String, String> keys = new HashMap<>(SeaweedFs.KEYS);
        keys.put("s3.multipart.upload.part.size", Integer.toString(PART_BYTES));
        keys.putAll(changes);
        return new S3Stores().open(new StoreSettings.S3(keys.get(S3Settings.BUCKET), keys));
    }
}
