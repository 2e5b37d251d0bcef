<?php

declare(strict_types=1);

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;

/** A message that is its own handler. It notes its run, and whether that is too early. */
#[AsMessageHandler]
final class Traveller
{
    public function __construct(public string $name = '', public int $notBefore = 0)
    {
    }

    public function __invoke(Traveller $message): void
    {
        usleep(2000);
        $line = $message->name . (time() < $message->notBefore ? ' early' : '');
        file_put_contents(__DIR__ . '/../var/ledger', "$line\n", FILE_APPEND | LOCK_EX);
    }
}
