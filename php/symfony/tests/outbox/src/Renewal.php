<?php

namespace App;

final class Renewal
{
    public function __construct(public int $month)
    {
    }
}
