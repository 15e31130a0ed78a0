/** Stores of objects, such as a bucket of S3 or a folder. They know keys and bytes, but no segments. */
package io.ottla.storage.object;
