package io.ottla.s3;

import io.ottla.storage.object.ObjectBody;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedMultipartUpload;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Sends one object. A large one goes in parts of equal size, so that a quota and a retry each concern one part. */
record Upload(S3Client s3, S3Settings settings, String key, ObjectBody body) {
    /** Returns the object's ETag; null if the answer has none. */
    String send() throws IOException {
        String storageClass = settings.storageClass().orElse(null);
        if (body.sizeBytes() <= settings.partBytes()) {
            Part whole = awaitPart(0);
            String md5 = whole.md5();
            return s3.putObject(
                            put -> put.bucket(settings.bucket())
                                    .key(key)
                                    .storageClass(storageClass)
                                    .contentMD5(md5),
                            whole.content())
                    .eTag();
        }
        String id = s3.createMultipartUpload(
                        create -> create.bucket(settings.bucket()).key(key).storageClass(storageClass))
                .uploadId();
        try {
            CompletedMultipartUpload parts = sendParts(id);
            return s3.completeMultipartUpload(end ->
                            end.bucket(settings.bucket()).key(key).uploadId(id).multipartUpload(parts))
                    .eTag();
        } catch (IOException | RuntimeException failure) {
            abort(id);
            throw failure;
        }
    }

    private CompletedMultipartUpload sendParts(String id) throws IOException {
        List<CompletedPart> sent = new ArrayList<>();
        for (long position = 0; position < body.sizeBytes(); position += settings.partBytes()) {
            Part part = awaitPart(position);
            int number = sent.size() + 1;
            UploadPartRequest request = UploadPartRequest.builder()
                    .bucket(settings.bucket())
                    .key(key)
                    .uploadId(id)
                    .partNumber(number)
                    .contentMD5(part.md5())
                    .build();
            String eTag = s3.uploadPart(request, part.content()).eTag();
            sent.add(CompletedPart.builder().partNumber(number).eTag(eTag).build());
        }
        return CompletedMultipartUpload.builder().parts(sent).build();
    }

    private Part awaitPart(long position) throws IOException {
        long sizeBytes = Math.min(settings.partBytes(), body.sizeBytes() - position);
        body.beforePart(sizeBytes);
        return new Part(body, position, sizeBytes);
    }

    private void abort(String id) {
        try {
            s3.abortMultipartUpload(
                    abort -> abort.bucket(settings.bucket()).key(key).uploadId(id));
        } catch (SdkException alsoFailed) {
            // The parts are left to S3Store.dropUnfinished.
        }
    }
}
