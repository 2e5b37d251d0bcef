<?php

declare(strict_types=1);

namespace App;

/** A message that no worker takes. */
final class Parcel
{
    public function __construct(public string $name)
    {
    }
}
