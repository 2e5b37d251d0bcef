<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use LogicException;
use Pogod\Native\CommandLine;
use Pogod\Symfony\Messenger\Loop;
use Symfony\Bundle\FrameworkBundle\Console\Application;
use Symfony\Component\Console\Input\StringInput;
use Symfony\Component\Console\Output\ConsoleOutput;
use Symfony\Component\HttpKernel\KernelInterface;
use Symfony\Component\Runtime\RunnerInterface;
use Symfony\Component\VarDumper\Dumper\CliDumper;
use Throwable;

/**
 * What the script of a [[worker]] returns to Symfony's runtime. It runs messenger:consume itself, for the transports of
 * the worker's queues.
 */
final class Worker implements RunnerInterface
{
    /** @param KernelInterface $kernel the application's, which the worker boots */
    public function __construct(private readonly KernelInterface $kernel)
    {
    }

    /** Handles messages until pogod tells the script to end. Symfony's runtime calls it. */
    public function run(): int
    {
        self::actAsCommand();

        try {
            $queues = isset($_SERVER['POGO_QUEUES']) ? explode(',', $_SERVER['POGO_QUEUES']) : null;

            return $this->boot()->run($queues, $this->consume(...));
        } catch (Throwable $e) {
            set_exception_handler(null); // Symfony's would print a web page, and the node would not learn the reason

            throw $e;
        }
    }

    private static function actAsCommand(): void
    {
        CommandLine::actAs('bin/console', 'messenger:consume');

        // By PHP_SAPI, dump() would write HTML. Only PHP's own output stays with the job.
        $_SERVER['VAR_DUMPER_FORMAT'] ??= 'cli';
        CliDumper::$defaultOutput = 'php://output';

        // The logger takes its level at the boot, before the console reads its options.
        preg_match('/(?<!\S)--?(v{1,3})(erbose)?(?!\S)/', $_SERVER['MESSENGER_OPTIONS'] ?? '', $verbose);
        $_SERVER['SHELL_VERBOSITY'] ??= strlen($verbose[1] ?? '');
    }

    private function boot(): Loop
    {
        $this->kernel->boot();
        $container = $this->kernel->getContainer();

        // @mago-expect analysis:nullable-return-statement,less-specific-return-statement has() has found the service
        return $container->has(Loop::class) ? $container->get(Loop::class) : throw new LogicException(
            'A worker needs symfony/messenger, and ' . PogodSymfonyBundle::class . ' in config/bundles.php.',
        );
    }

    /**
     * MESSENGER_OPTIONS: options of `messenger:consume`, in the `env` of a `[[worker]]`. `--sleep` is ignored, and
     * `--keepalive`, `--all`, `--queues` and `--concurrency` are refused.
     *
     * @param list<string> $transports
     */
    private function consume(array $transports): int
    {
        $maxJobs = (int) ($_SERVER['POGO_MAX_JOBS'] ?? 0);
        $input = new StringInput(implode(' ', [
            'messenger:consume',
            ...array_map(escapeshellarg(...), $transports),
            $maxJobs > 0 ? "--limit=$maxJobs" : '',
            $_SERVER['MESSENGER_OPTIONS'] ?? '',
            '--sleep=0 --no-interaction', // the loop sleeps until a job comes
        ]));
        if ($input->hasParameterOption(['--keepalive', '--all', '--queues'])) {
            throw new LogicException('MESSENGER_OPTIONS cannot have --keepalive, --all or --queues: '
                . 'set visibility_timeout and the queues of the worker in pogod.toml.');
        }

        $console = new Application($this->kernel);
        $console->setAutoExit(false);
        $console->setCatchExceptions(false);

        return $console->run($input, new ConsoleOutput());
    }
}
