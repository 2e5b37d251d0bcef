<?php

namespace App;

/** Holds the worker, so that it finds all messages of a scenario at once. It is not recorded. */
final class Gate
{
    public function __construct(public string $file = '')
    {
    }
}
