package io.ottla.tools.read;

import io.ottla.tools.scan.Scan;

/** The records to print, in their order. It may be read again. */
interface Source {
    /** Returns false if the visitor has stopped. */
    boolean read(Scan.Visitor visitor);
}
