<?php

declare(strict_types=1);

namespace App;

use Symfony\Bridge\Doctrine\Middleware\Debug\DebugDataHolder;
use Symfony\Component\DependencyInjection\Attribute\Exclude;

/** The statements that the profiler keeps. The ledger shows which process has let some go. */
#[Exclude]
final class Queries extends DebugDataHolder
{
    public function reset(): void
    {
        if ($this->getData()) {
            Ledger::note('statements forgotten by ' . getmypid());
        }
        parent::reset();
    }
}
