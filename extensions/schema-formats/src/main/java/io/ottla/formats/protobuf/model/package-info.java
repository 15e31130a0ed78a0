/** Facts about names, literals and descriptors that the other packages share. */
package io.ottla.formats.protobuf.model;
