package io.ottla.s3;

import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;

/** The service by which a broker finds this module. */
public final class S3Stores implements StoreSettings.S3Provider {
    @Override
    public ObjectStore open(StoreSettings.S3 settings) {
        return new S3Store(new S3Settings(settings), new Routes(System::getenv));
    }
}
