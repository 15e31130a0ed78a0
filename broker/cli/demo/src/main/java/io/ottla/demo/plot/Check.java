package io.ottla.demo.plot;

/** The result of a check at the end of the demo. */
public record Check(String what, boolean holds, String detail) {
    @Override
    public String toString() {
        return (holds ? "ok      " : "BROKEN  ") + what + (detail.isEmpty() ? "" : ": " + detail);
    }
}
