<?php

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;

/** A message, and its handler. */
#[AsMessageHandler]
final class Nothing
{
    public function __construct(public string $text = '')
    {
    }

    public function __invoke(Nothing $message): void
    {
    }
}
