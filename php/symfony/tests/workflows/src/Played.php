<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Stamp\HandleStamp;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;

/** The message of the random test of workflows. */
final class Played
{
    public function __construct(public array $plan)
    {
    }

    public static function of(array $plan): Envelope
    {
        return new Envelope(new self($plan), [
            new HandleStamp($plan['path']),
            new TransportNamesStamp([$plan['queue'] === 'default' ? 'async' : $plan['queue']]),
            ...($plan['unique'] === null ? [] : [new UniqueKeyStamp($plan['unique'])]),
        ]);
    }
}
