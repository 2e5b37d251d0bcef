<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use LogicException;
use Pogod\Native\CommandLine;
use Pogod\Symfony\Outbox\Sweeping;
use Symfony\Component\HttpKernel\KernelInterface;
use Symfony\Component\Runtime\RunnerInterface;
use Throwable;

/**
 * What the script of the [[worker]] "outbox" returns to Symfony's runtime. It pushes the rows that were left behind in
 * the outboxes, and takes no job.
 */
final class Sweeper implements RunnerInterface
{
    /** @param KernelInterface $kernel the application's, which the sweeper boots */
    public function __construct(private readonly KernelInterface $kernel)
    {
    }

    /** Sweeps until pogod tells the script to end. Symfony's runtime calls it. */
    public function run(): int
    {
        CommandLine::actAs('bin/console', 'pogod:outbox');

        try {
            $this->boot()->run();
        } catch (Throwable $e) {
            set_exception_handler(null); // Symfony's would print a web page, and the node would not learn the reason

            throw $e;
        }

        return 0;
    }

    private function boot(): Sweeping
    {
        $this->kernel->boot();
        $container = $this->kernel->getContainer();

        // @mago-expect analysis:nullable-return-statement,less-specific-return-statement has() has found the service
        return $container->has(Sweeping::class) ? $container->get(Sweeping::class) : throw new LogicException(
            'There is no outbox to sweep. Set pogod.outbox in config/packages/pogod.yaml, '
                . 'or take this worker out of pogod.toml.',
        );
    }
}
