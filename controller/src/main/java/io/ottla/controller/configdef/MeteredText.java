package io.ottla.controller.configdef;

/** A text that a {@link BoundedPattern} may read only so often. */
final class MeteredText implements CharSequence {
    private final String text;
    private int readsLeft;

    /** Ends the match that has read too often. */
    static final class TooManyReads extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooManyReads() {
            super(null, null, false, false);
        }
    }

    MeteredText(String text, int readsMax) {
        this.text = text;
        this.readsLeft = readsMax;
    }

    private void count() {
        if (--readsLeft < 0) {
            throw new TooManyReads();
        }
    }

    @Override
    public char charAt(int index) {
        count();
        return text.charAt(index);
    }

    /** The pattern asks this at each choice. */
    @Override
    public int length() {
        count();
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
