<?php

namespace App;

final class Row
{
    /** @param list<string> $steps as Ledger::act() takes them */
    public function __construct(public string $name, public array $steps = ['ok'], public string $data = '')
    {
    }
}
