<?php

declare(strict_types=1);

namespace App;

/** A callback of a chain or a batch that notes its call. */
final class Note
{
    public function __construct(private string $name, private string $what)
    {
    }

    public function __invoke(): void
    {
        Ledger::add($this->name, $this->what);
    }
}
