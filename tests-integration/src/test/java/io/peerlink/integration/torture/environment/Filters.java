package io.peerlink.integration.torture.environment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Builds classic BPF programs in the syntax of {@code tc}: the instruction count, and then each instruction's code, jumps and value. */
final class Filters {
    /** The offsets of the IPv4 addresses in an Ethernet frame. */
    static final int SOURCE = 26;

    static final int DESTINATION = 30;

    private static final String LOAD_ETHERTYPE = "40 0 0 12";
    private static final String IPV4 = "2048";
    /** Loads a random word (SKF_AD_RANDOM). */
    private static final String LOAD_RANDOM = "32 0 0 4294963256";
    /** Passes the packet to the next filter (TC_ACT_UNSPEC). */
    private static final String PASS = "6 0 0 4294967295";
    /** Drops the packet (TC_ACT_SHOT). */
    private static final String DROP = "6 0 0 2";

    private static final long WORDS = 1L << 32;

    private Filters() {}

    /** Drops IPv4 packets with one of the addresses at this offset. */
    static String dropAddresses(int offset, Collection<String> addresses) {
        int count = addresses.size();
        List<String> program = new ArrayList<>();
        program.add(LOAD_ETHERTYPE);
        program.add("21 0 " + (count + 1) + " " + IPV4);
        program.add("32 0 0 " + offset);
        int jump = count;
        for (String address : addresses) {
            program.add("21 " + jump + " 0 " + number(address));
            jump--;
        }
        program.add(PASS);
        program.add(DROP);
        return text(program);
    }

    /** Drops this percentage of packets. */
    static String dropSome(int percent) {
        return text(List.of(LOAD_RANDOM, "53 1 0 " + WORDS * percent / 100, DROP, PASS));
    }

    private static long number(String address) {
        long number = 0;
        for (String part : address.split("\\.", 4)) {
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }

    private static String text(List<String> program) {
        return program.size() + "," + String.join(",", program) + ",";
    }
}
