<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Event\Event;
use PHPUnit\Event\Test;
use PHPUnit\Event\TestSuite;
use PHPUnit\Event\Tracer\Tracer;
use PHPUnit\Runner\Extension\Extension;
use PHPUnit\Runner\Extension\Facade;
use PHPUnit\Runner\Extension\ParameterCollection;
use PHPUnit\TextUI\Configuration\Configuration;

/** Removes a test's directories when it ends, and those of setUpBeforeClass() when the class ends. */
final class Cleaner implements Extension, Tracer
{
    /** @var array<string, Directory> those that are older than the running test */
    private array $ofClass = [];

    public function bootstrap(Configuration $configuration, Facade $facade, ParameterCollection $parameters): void
    {
        $facade->registerTracer($this);
    }

    public function trace(Event $event): void
    {
        if ($event instanceof Test\PreparationStarted) {
            $this->ofClass = Directory::temporary();
        } elseif ($event instanceof Test\Finished) {
            $this->remove(array_diff_key(Directory::temporary(), $this->ofClass));
        } elseif ($event instanceof TestSuite\Finished && $event->testSuite()->isForTestClass()) {
            $this->remove(Directory::temporary());
        }
    }

    /** @param array<string, Directory> $directories */
    private function remove(array $directories): void
    {
        foreach (array_reverse($directories) as $directory) {
            $directory->remove();
        }
    }
}
