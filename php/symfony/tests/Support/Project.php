<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Pogod\Tests\Directory;
use Pogod\Tests\Repository;
use Symfony\Component\Process\Process;

/** A directory with a Symfony application. */
final class Project extends Directory
{
    protected const LOGS = 'var/log';

    /** The skeleton after `composer require`, which adds the bundle. */
    public static function withPackage(): self
    {
        static $template;
        if ($template === null) {
            $repository = new Repository();
            $repository->files->keep();

            $template = (new self())->keep();
            $template->run('composer create-project symfony/skeleton shop');
            $template->dir .= '/shop';
            $template->run('composer config repositories.pogod vcs ' . escapeshellarg($repository->url()));
            $template->run('composer require pogod/pogod:@dev');
            $template->run('rm -rf vendor/pogod/pogod/.git vendor/pogod/pogod/php/*/tests');

            // All copies share the package. Outside SCRATCH, PHP compiles it only once.
            $template->run('mv vendor/pogod/pogod "$PACKAGE" && ln -s "$PACKAGE" vendor/pogod/pogod');
        }

        return $template->copy();
    }

    /**
     * The same with the worker script, in the environment prod. The files of ../app are copied over it,
     * and then those of the other folders. Its container is compiled, so remove var/cache after a change of config/.
     */
    public static function installed(string ...$folders): self
    {
        static $templates = [];
        $template = &$templates[implode(',', $folders)];
        if ($template === null) {
            $template = self::withPackage()->keep();
            $script = dirname(__DIR__, 4) . '/server/cli/scaffold/files/messenger-worker.php';
            $template->write('queue-worker.php', file_get_contents($script));

            $template->replace('.env', 'APP_ENV=dev', 'APP_ENV=prod');
            foreach (['app', ...$folders] as $folder) {
                $template->run('cp -r ' . escapeshellarg(__DIR__ . "/../$folder/.") . ' .');
            }
            $template->run('pogod php bin/console cache:warmup');
        }

        return $template->copy();
    }

    public static function hasSymfony7(): bool
    {
        return is_file(getenv('SYMFONY') . '/share/php/Symfony/Component/Messenger/Stamp/DeduplicateStamp.php');
    }

    /** Runs code in the application, see ../app/evaluate.php. */
    public function evaluate(string $code, array $env = [], string $php = 'pogod php'): mixed
    {
        $process = Process::fromShellCommandline("$php evaluate.php", $this->dir, $env, $code, 120);

        return json_decode($process->mustRun()->getOutput(), true, flags: JSON_THROW_ON_ERROR);
    }

    /** @return list<string> the lines of App\Ledger that begin so */
    public function ledger(string $prefix = ''): array
    {
        $lines = array_filter(explode("\n", $this->read('var/ledger')));

        return array_values(array_filter($lines, fn (string $line) => str_starts_with($line, $prefix)));
    }
}
