/**
 * An object store on the API of Amazon S3, through the AWS SDK. A broker loads this module only if its settings name a
 * bucket. The store keeps to what other makers' stores also have: no conditions, no batches, and MD5 as the checksum.
 */
package io.ottla.s3;
