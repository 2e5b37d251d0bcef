<?php

declare(strict_types=1);

namespace App;

final class Stripe
{
    public static function charge(int $order): object
    {
        Ledger::add('charged', "order $order");

        return (object) ['id' => "ch_$order"];
    }
}
