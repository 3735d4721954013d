package io.peerlink.server.edge.protocol;

/**
 * The characters with Unicode's property Default_Ignorable_Code_Point, such as the soft hyphen and the zero width space. A reader does not
 * see them, so searches skip them. The JDK does not expose this property.
 */
public final class IgnorableCharacters {
    /** The first and the last character of each range in Unicode 17, in ascending order. */
    private static final int[][] RANGES = {
        {0x00AD, 0x00AD},
        {0x034F, 0x034F},
        {0x061C, 0x061C},
        {0x115F, 0x1160},
        {0x17B4, 0x17B5},
        {0x180B, 0x180F},
        {0x200B, 0x200F},
        {0x202A, 0x202E},
        {0x2060, 0x206F},
        {0x3164, 0x3164},
        {0xFE00, 0xFE0F},
        {0xFEFF, 0xFEFF},
        {0xFFA0, 0xFFA0},
        {0xFFF0, 0xFFF8},
        {0x1BCA0, 0x1BCA3},
        {0x1D173, 0x1D17A},
        {0xE0000, 0xE0FFF}
    };

    private IgnorableCharacters() {}

    public static boolean contains(int character) {
        for (int[] range : RANGES) {
            if (character <= range[1]) {
                return character >= range[0];
            }
        }
        return false;
    }

    public static String removeFrom(String text) {
        StringBuilder visible = new StringBuilder(text.length());
        text.codePoints().filter(character -> !contains(character)).forEach(visible::appendCodePoint);
        return visible.toString();
    }
}
