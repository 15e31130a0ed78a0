package io.ottla.wire.io;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads primitive values from a buffer, from its position to its limit. For use by one thread.
 *
 * <p>It allocates memory only for elements that the remaining bytes can hold. But one byte of input may become an
 * object of hundreds of bytes. Each reader therefore limits the number or the cost of all elements.
 *
 * <p>In all methods, {@code compact} means that lengths are unsigned varints, {@code nullable} allows null, and
 * {@code field} is the name for error messages. Byte buffers and records are slices of the input: copy what must
 * outlive the request. As in Kafka, invalid UTF-8 becomes replacement characters.
 */
public final class WireReader {
    /** Several times what a request for a hundred thousand partitions needs. */
    private static final int DEFAULT_ELEMENTS_MAX = 1 << 20;

    /** Kafka's limit for the elements of one list. */
    private static final int LIST_ELEMENTS_MAX = 1_000_000;

    /** Kafka's limit for the tagged fields of one structure. */
    private static final int TAGGED_FIELDS_MAX = 10_000;

    private static final int STRING_BYTES_MAX = Short.MAX_VALUE;

    /** More than any message takes without its texts and lists. */
    private static final int BLANK_BYTES = 512;

    private final ByteBuffer in;
    private byte[] scratch = new byte[64];
    private final ElementCost elementCost;
    private final long costMax;
    private boolean sharesInput;
    private long costLeft;
    private long elementsRead;
    private boolean isBlank;
    private boolean takesNullBytes;
    private boolean limitsEachList;

    /**
     * Creates a reader with the default limit on elements.
     *
     * @param in its position moves with each read; must be big-endian, which is the default of buffers
     */
    public WireReader(ByteBuffer in) {
        this(in, DEFAULT_ELEMENTS_MAX);
    }

    /** @param elementsMax the limit on the elements of all lists together, unknown tagged fields included */
    public WireReader(ByteBuffer in, int elementsMax) {
        this(in, elementsMax, list -> 1);
    }

    /** @param costMax the limit on the cost of all list elements together, unknown tagged fields included */
    public WireReader(ByteBuffer in, long costMax, ElementCost elementCost) {
        this.in = in;
        this.elementCost = elementCost;
        this.costMax = costMax;
        this.costLeft = costMax;
    }

    /** Returns a reader for one message of any type, whose numbers are 0 and whose texts and lists are empty. */
    public static WireReader blank() {
        WireReader reader = new WireReader(ByteBuffer.allocate(BLANK_BYTES));
        reader.isBlank = true;
        return reader;
    }

    /**
     * Tells how much memory an element of a list costs while the message is handled. The caller chooses the unit.
     */
    @FunctionalInterface
    public interface ElementCost {
        /** @param list the field's name */
        int of(String list);
    }

    /** From now on, reads null as empty in fields of bytes that must not be null. Returns this reader. */
    public WireReader takingNullBytes() {
        takesNullBytes = true;
        return this;
    }

    /**
     * From now on, also refuses a list of over a million elements, and a structure with over 10,000 unknown tagged
     * fields, as Kafka does. Meant for requests, since stored records must stay readable. Returns this reader.
     */
    public WireReader limitingEachList() {
        limitsEachList = true;
        return this;
    }

    public int remaining() {
        return in.remaining();
    }

    /**
     * Tells if returned values are slices of the input. The input buffer must not be reused while they are in use.
     */
    public boolean sharesInput() {
        return sharesInput;
    }

    /** The cost of the elements read so far. */
    public long cost() {
        return costMax - costLeft;
    }

    /** The cost that further elements may have. */
    public long costLeft() {
        return costLeft;
    }

    /** Adds the cost of elements that another reader has read, such as those of a request in an envelope. */
    public void addCost(long cost) {
        costLeft -= cost;
    }

    public boolean readBool() {
        require(1);
        return in.get() != 0;
    }

    public byte readInt8() {
        require(1);
        return in.get();
    }

    public short readInt16() {
        require(2);
        return in.getShort();
    }

    public int readUint16() {
        require(2);
        return in.getShort() & 0xffff;
    }

    public int readInt32() {
        require(4);
        return in.getInt();
    }

    public long readUint32() {
        require(4);
        return in.getInt() & 0xffffffffL;
    }

    public long readInt64() {
        require(8);
        return in.getLong();
    }

    public double readFloat64() {
        require(8);
        return in.getDouble();
    }

    public Uuid readUuid() {
        require(16);
        long high = in.getLong();
        long low = in.getLong();
        return (high | low) == 0 ? Uuid.ZERO : new Uuid(high, low);
    }

    public int readUnsignedVarint() {
        return Varint.readUnsigned(in);
    }

    public String readString(boolean compact, boolean nullable, String field) {
        int length = compact ? compactLength(field) : readInt16();
        if (length < 0) {
            checkNull(length, nullable, field);
            return null;
        }
        if (length > STRING_BYTES_MAX) {
            throw new MalformedMessage(field + " has " + length + " bytes, more than a string can have");
        }
        requireLength(length, field);
        String text = text(length);
        // Each invalid byte becomes U+FFFD, which takes three bytes. No response or record could repeat such a string.
        if (length > STRING_BYTES_MAX / 3 && Utf8.size(text) > STRING_BYTES_MAX) {
            throw new MalformedMessage(field + " has " + length + " bytes, and is not valid UTF-8");
        }
        return text;
    }

    public ByteBuffer readBytes(boolean compact, boolean nullable, String field) {
        int length = compact ? compactLength(field) : readInt32();
        if (length < 0) {
            checkNull(length, nullable || takesNullBytes, field);
            return nullable ? null : slice(0);
        }
        requireLength(length, field);
        return slice(length);
    }

    /** Returns a slice of the input, so record data is never copied. */
    public Records readRecords(boolean compact, boolean nullable, String field) {
        ByteBuffer data = readBytes(compact, nullable, field);
        return data == null ? null : new BufferRecords(data);
    }

    /** Reads the number of elements of a list; -1 for null. It never exceeds the number of remaining bytes. */
    public int readCount(boolean compact, boolean nullable, String field) {
        int count = compact ? compactLength(field) : readInt32();
        if (count < 0) {
            checkNull(count, nullable, field);
            return -1;
        }
        if (count > in.remaining()) {
            throw new MalformedMessage(
                    field + " has " + count + " elements, but only " + in.remaining() + " bytes are left");
        }
        charge(count, field);
        if (limitsEachList && count > LIST_ELEMENTS_MAX) {
            throw new MalformedMessage(field + " has " + count + " elements; the limit is " + LIST_ELEMENTS_MAX);
        }
        return count;
    }

    public List<Byte> readInt8List(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<Byte> list = newList(count, 1, field);
        for (int index = 0; index < count; index++) {
            list.add(in.get());
        }
        return list;
    }

    public List<Short> readInt16List(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<Short> list = newList(count, 2, field);
        for (int index = 0; index < count; index++) {
            list.add(in.getShort());
        }
        return list;
    }

    public List<Integer> readInt32List(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<Integer> list = newList(count, 4, field);
        for (int index = 0; index < count; index++) {
            list.add(in.getInt());
        }
        return list;
    }

    public List<Long> readInt64List(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<Long> list = newList(count, 8, field);
        for (int index = 0; index < count; index++) {
            list.add(in.getLong());
        }
        return list;
    }

    public List<Uuid> readUuidList(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<Uuid> list = newList(count, 16, field);
        for (int index = 0; index < count; index++) {
            list.add(readUuid());
        }
        return list;
    }

    public List<String> readStringList(boolean compact, boolean nullable, String field) {
        int count = readCount(compact, nullable, field);
        List<String> list = newList(count, compact ? 1 : 2, field);
        for (int index = 0; index < count; index++) {
            list.add(readString(compact, false, field));
        }
        return list;
    }

    /** Starts a tagged field. Returns the position of its end, for {@link #endTag}. */
    public int beginTag(String field) {
        int size = readUnsignedVarint();
        if (size < 0) {
            throw new MalformedMessage(field + " has a size beyond 2 GiB");
        }
        requireLength(size, field);
        return in.position() + size;
    }

    /** Ends a tagged field, and checks that it had exactly its announced size. */
    public void endTag(int end, String field) {
        if (in.position() != end) {
            throw new MalformedMessage(
                    field + " ends " + Math.abs(in.position() - end) + " bytes away from its announced end");
        }
    }

    /** Reads an unknown tagged field, and returns {@code fields} with it added. */
    public List<RawTaggedField> readUnknownTag(List<RawTaggedField> fields, int tag) {
        if (tag < 0) {
            throw new MalformedMessage("a tag above 2^31 - 1");
        }
        if (limitsEachList && fields.size() == TAGGED_FIELDS_MAX) {
            throw new MalformedMessage("a structure has more than " + TAGGED_FIELDS_MAX + " tagged fields");
        }
        charge(1, "an unknown tagged field");
        int size = beginTag("an unknown tagged field") - in.position();
        byte[] data = new byte[size];
        in.get(data);
        List<RawTaggedField> grown = fields.isEmpty() ? new ArrayList<>(2) : fields;
        grown.add(new RawTaggedField(tag, data));
        return grown;
    }

    /** The exception for a known tag that does not exist in this version. */
    public MalformedMessage misplacedTag(String field, int version) {
        return new MalformedMessage("version " + version + " has no tagged field " + field);
    }

    private void charge(int elements, String field) {
        long cost = (long) elements * elementCost.of(field);
        elementsRead += elements;
        if (cost > costLeft) {
            throw new TooManyElements(elementsRead, field);
        }
        costLeft -= cost;
    }

    /** Reads a compact length, which is stored as length + 1; -1 for null. */
    private int compactLength(String field) {
        int raw = Varint.readUnsigned(in);
        if (raw < 0) {
            throw new MalformedMessage(field + " has a length beyond 2 GiB");
        }
        return isBlank ? 0 : raw - 1;
    }

    private static void checkNull(int length, boolean nullable, String field) {
        if (length != -1) {
            throw new MalformedMessage(field + " has the length " + length);
        }
        if (!nullable) {
            throw new MalformedMessage(field + " must not be null");
        }
    }

    private <T> List<T> newList(int count, int elementSizeMin, String field) {
        if (count < 0) {
            return null;
        }
        if (count > in.remaining() / elementSizeMin) {
            throw new MalformedMessage(
                    field + " has " + count + " elements, but only " + in.remaining() + " bytes are left");
        }
        return new ArrayList<>(count);
    }

    private String text(int length) {
        if (length == 0) {
            return "";
        }
        if (in.hasArray()) {
            int start = in.arrayOffset() + in.position();
            in.position(in.position() + length);
            return new String(in.array(), start, length, StandardCharsets.UTF_8);
        }
        if (scratch.length < length) {
            scratch = new byte[length];
        }
        in.get(scratch, 0, length);
        return new String(scratch, 0, length, StandardCharsets.UTF_8);
    }

    private ByteBuffer slice(int length) {
        sharesInput |= length > 0;
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    private void require(int size) {
        if (in.remaining() < size) {
            throw new MalformedMessage("the input ends before a value of " + size + " bytes");
        }
    }

    private void requireLength(int length, String field) {
        if (in.remaining() < length) {
            throw new MalformedMessage(field + " has " + length + " bytes, but only " + in.remaining() + " are left");
        }
    }
}
