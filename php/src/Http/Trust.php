<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Which certificates a connection trusts. Its methods may raise warnings.
 *
 * @internal
 */
final class Trust
{
    /** @param string|null $authority a file of the certificates to trust, in place of the system's */
    public function __construct(private readonly ?string $authority)
    {
    }

    /**
     * Tells settings apart. It has the content of the authority's file, because each release may have another path.
     *
     * @return string|null null if PHP cannot read that file
     */
    public function fingerprint(): ?string
    {
        $file = $this->authority ?? (ini_get('openssl.cafile') ?: null);
        $content = $file === null ? null : hash_file('xxh128', $file);
        $system = [ini_get('openssl.capath'), self::variable('SSL_CERT_FILE'), self::variable('SSL_CERT_DIR')];

        return $content === false ? null : serialize([$content, $system]);
    }

    /**
     * By default, OpenSSL trusts a file and a directory, which mostly have the same certificates. It parses the whole
     * file, but from the directory only what it needs. So the directory alone gets the first try.
     *
     * @return non-empty-list<array<string, string>> options of the context "ssl"; each trusts more than the one before
     */
    public function options(): array
    {
        if ($this->authority !== null) {
            return [['cafile' => $this->authority]];
        }

        $directory = self::systemDirectory();

        return $directory === null ? [[]] : [['capath' => $directory], []];
    }

    /** Null unless it has certificates, and PHP would trust them all by default. */
    private static function systemDirectory(): ?string
    {
        if (PHP_OS_FAMILY === 'Windows' || ini_get('openssl.cafile') || ini_get('openssl.capath')) {
            return null;
        }

        $defaults = openssl_get_cert_locations();
        $directory = self::variable('SSL_CERT_DIR') ?? $defaults['default_cert_dir'];
        $file = self::variable('SSL_CERT_FILE') ?? $defaults['default_cert_file'];
        $hasCertificates = is_dir($directory) && glob("$directory/*.0", GLOB_NOSORT);

        return $hasCertificates && !self::mayReject($file) ? $directory : null;
    }

    /** An entry of this kind can take the trust from a certificate of the directory. */
    private static function mayReject(string $file): bool
    {
        $entries = is_file($file) ? file_get_contents($file) : false;

        return $entries === false || str_contains($entries, 'BEGIN TRUSTED CERTIFICATE');
    }

    /** OpenSSL does not see the parameters of FastCGI. */
    private static function variable(string $name): ?string
    {
        $value = getenv($name, local_only: true);

        return $value === false ? null : $value;
    }
}
