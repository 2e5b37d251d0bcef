<?php

namespace App;

/** A message of the table of transactions. */
final class Crossing
{
    public function __construct(public string $name)
    {
    }
}
