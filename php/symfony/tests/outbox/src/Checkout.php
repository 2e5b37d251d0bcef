<?php

declare(strict_types=1);

namespace App;

/** A message whose handler dispatches a Parcel. */
final class Checkout
{
    /** @param string $way see Shop::checkOut() */
    public function __construct(public string $way)
    {
    }
}
