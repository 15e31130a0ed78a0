package io.ottla.controller.decide;

/** The reason to believe that a broker's process has ended, although its session has not. */
public enum Doubt {
    NONE,
    /** Its port was closed, and is open again. */
    PORT_REOPENED,
    PORT_CLOSED,
    /** Neither the controller nor another broker has heard it for a short session. */
    SILENT
}
