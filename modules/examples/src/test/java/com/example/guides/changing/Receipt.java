package com.example.guides.changing;

/** The payload of a job. The previous release called its second field {@code address}. */
record Receipt(String order, String email) {}
