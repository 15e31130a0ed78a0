package io.ottla.s3;

import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.Objects;
import java.util.function.Predicate;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Keeps objects in a bucket. The SDK repeats a call that fails for a passing reason. */
final class S3Store implements ObjectStore {
    private static final int RANGE_NOT_SATISFIABLE = 416;

    /** Amazon's own limit. Other stores send longer pages unless they are asked. */
    private static final int PAGE_KEYS = 1_000;

    private final S3Settings settings;
    private final String bucket;
    private final LazyClient client;
    private final Failures failures;

    @FunctionalInterface
    private interface Call<T> {
        T with(S3Client s3) throws IOException;
    }

    S3Store(S3Settings settings, Routes routes) {
        this.settings = settings;
        bucket = settings.bucket();
        client = new LazyClient(settings, routes);
        failures = new Failures(settings, routes);
    }

    @Override
    public void put(String key, ObjectBody body) throws IOException {
        String eTag = call("s3:PutObject", s3 -> new Upload(s3, settings, key, body).send());
        if (eTag == null) {
            throw failures.foreignAnswer();
        }
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        // Without the second right, Amazon refuses to tell that an object is missing.
        return call("s3:GetObject and s3:ListBucket", s3 -> {
            try {
                return Channels.newChannel(download(s3, key, position, lengthMax));
            } catch (NoSuchKeyException missing) {
                throw new MissingObjectException(key);
            } catch (S3Exception refused) {
                if (refused.statusCode() == RANGE_NOT_SATISFIABLE) {
                    return Channels.newChannel(InputStream.nullInputStream());
                }
                if ("InvalidObjectState".equals(refused.awsErrorDetails().errorCode())) {
                    throw new ArchivedObjectException(key);
                }
                if (refused.statusCode() == HttpStatusCode.FORBIDDEN && isUnlisted(s3, key)) {
                    throw new MissingObjectException(key);
                }
                throw refused;
            }
        });
    }

    /** True if a listing proves an object missing. Ceph answers 403 for one if the right to list has a prefix. */
    private boolean isUnlisted(S3Client s3, String key) {
        try {
            ListObjectsV2Response page =
                    s3.listObjectsV2(list -> list.bucket(bucket).prefix(key).maxKeys(PAGE_KEYS));
            return Objects.equals(page.isTruncated(), false)
                    && page.contents().stream().noneMatch(object -> key.equals(object.key()));
        } catch (S3Exception alsoRefused) {
            return false;
        }
    }

    private InputStream download(S3Client s3, String key, long position, long lengthMax) throws IOException {
        boolean isWhole = position == 0 && lengthMax == TO_THE_END;
        String range = position + "-" + (lengthMax == TO_THE_END ? "" : position + lengthMax - 1);
        ResponseInputStream<GetObjectResponse> content =
                s3.getObject(get -> get.bucket(bucket).key(key).range(isWhole ? null : "bytes=" + range));
        GetObjectResponse head = content.response();
        long lengthBytes = Objects.requireNonNullElse(head.contentLength(), lengthMax);
        boolean isInPlace = head.contentRange() == null
                ? position == 0
                : head.contentRange().startsWith("bytes " + position + "-");
        if (head.eTag() == null || !isInPlace || lengthBytes > lengthMax) {
            content.abort();
            throw failures.foreignAnswer();
        }
        return new Download(content, lengthBytes, failures);
    }

    @Override
    public void list(String prefix, Sink<StoredObject> sink) throws IOException {
        pages(ListObjectsV2Request.builder().prefix(prefix), page -> {
            for (S3Object object : page.contents()) {
                sink.accept(stored(object));
            }
        });
    }

    private static StoredObject stored(S3Object object) {
        boolean hasArchiveClass = object.storageClass() == ObjectStorageClass.GLACIER
                || object.storageClass() == ObjectStorageClass.DEEP_ARCHIVE;
        return new StoredObject(
                object.key(), object.size(), object.lastModified().toEpochMilli(), hasArchiveClass);
    }

    @Override
    public void folders(String prefix, Sink<String> sink) throws IOException {
        // SeaweedFS loses all pages but the first if the prefix ends within a name.
        String parent = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        pages(ListObjectsV2Request.builder().prefix(parent).delimiter("/"), page -> {
            for (CommonPrefix common : page.commonPrefixes()) {
                String folder = common.prefix();
                if (folder.startsWith(prefix)) {
                    sink.accept(folder.substring(prefix.length(), folder.length() - 1));
                }
            }
        });
    }

    private void pages(ListObjectsV2Request.Builder request, Sink<ListObjectsV2Response> sink) throws IOException {
        call("s3:ListBucket", s3 -> {
            for (ListObjectsV2Response page : s3.listObjectsV2Paginator(
                    request.bucket(bucket).maxKeys(PAGE_KEYS).build())) {
                sink.accept(page);
                if (Objects.equals(page.isTruncated(), false)) {
                    return null;
                }
            }
            // The SDK takes any web page for an empty listing, and a page without a token for the last one.
            throw failures.foreignAnswer();
        });
    }

    @Override
    public void delete(String key) throws IOException {
        call("s3:DeleteObject", s3 -> {
            try {
                s3.deleteObject(delete -> delete.bucket(bucket).key(key));
            } catch (NoSuchKeyException missing) {
                // Unlike Amazon, some stores report this.
            }
            return null;
        });
    }

    @Override
    public void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) throws IOException {
        call("s3:ListBucketMultipartUploads", s3 -> {
            for (MultipartUpload upload : s3.listMultipartUploadsPaginator(
                            list -> list.bucket(bucket).prefix(prefix))
                    .uploads()) {
                // An upload of unknown age may still be running.
                if (keys.test(upload.key())
                        && upload.initiated() != null
                        && upload.initiated().toEpochMilli() < beforeMs) {
                    abort(upload);
                }
            }
            return null;
        });
    }

    private void abort(MultipartUpload upload) throws IOException {
        call(
                "s3:AbortMultipartUpload",
                s3 -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(upload.key()).uploadId(upload.uploadId())));
    }

    /** @param rights the rights that the call needs, for the message if it is denied */
    private <T> T call(String rights, Call<T> call) throws IOException {
        try {
            return call.with(client.get());
        } catch (S3Exception refusal) {
            throw failures.refused(refusal, rights);
        } catch (RuntimeException failure) {
            throw failures.unanswered(failure);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
