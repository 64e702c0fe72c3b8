package io.usher.core.model;

/** Parses numbers in plain digits, as in addresses and times. */
public final class Digits {

    private static final int ASCII = 128;

    private Digits() {}

    /** A number of at most the given count of plain digits; -1 for anything else. */
    public static int number(String text, int radix, int maxDigits) {
        if (text.isEmpty() || text.length() > maxDigits) {
            return -1;
        }
        int number = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int digit = c < ASCII ? Character.digit(c, radix) : -1;
            if (digit < 0) {
                return -1;
            }
            number = number * radix + digit;
        }
        return number;
    }
}
