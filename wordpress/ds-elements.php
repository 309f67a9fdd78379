<?php
/**
 * Plugin Name:       ds-elements
 * Description:       Live 3D diagrams that explain distributed systems: a block, a shortcode, and HTML tags that any author can use.
 * Version:           {{version}}
 * Requires at least: 6.1
 * Requires PHP:      7.4
 * License:           MIT
 * Text Domain:       ds-elements
 */

defined( 'ABSPATH' ) || exit;

require_once __DIR__ . '/protect.php';

/** Returns the tags and their allowed attributes, from the file that the build generates. */
function ds_elements_tags() {
	static $tags = null;
	if ( null === $tags ) {
		$tags = json_decode( file_get_contents( __DIR__ . '/tags.json' ), true );
	}
	return $tags;
}

/** Registers the loader script, the block and the shortcodes. The block refers to the loader by its handle. */
function ds_elements_register() {
	wp_register_script( 'ds-elements', plugins_url( 'cdn/ds-elements.classic.js', __FILE__ ), array(), '{{version}}', true );
	$editor = array( 'wp-blocks', 'wp-block-editor', 'wp-components', 'wp-data', 'wp-element', 'wp-i18n' );
	wp_register_script( 'ds-elements-block', plugins_url( 'block.js', __FILE__ ), $editor, '{{version}}', true );
	register_block_type( __DIR__ );
	foreach ( array( 'ds', ...array_keys( ds_elements_tags() ) ) as $name ) {
		add_shortcode( $name, 'ds_elements_shortcode' );
	}
}
add_action( 'init', 'ds_elements_register' );

// Enqueue the loader on every page, because diagrams can appear in posts, widgets and templates.
add_action(
	'wp_enqueue_scripts',
	function () {
		wp_enqueue_script( 'ds-elements' );
	}
);

/** Adds the URL of the other files to the script tag, in case a plugin concatenates scripts. */
function ds_elements_name_folder( $tag, $handle ) {
	$folder = esc_url( plugins_url( 'cdn/', __FILE__ ) );
	return 'ds-elements' === $handle ? str_replace( ' src=', " data-ds-files=\"$folder\" src=", $tag ) : $tag;
}
add_filter( 'script_loader_tag', 'ds_elements_name_folder', 10, 2 );

/** Allows the tags for authors who cannot post unfiltered HTML. */
function ds_elements_allow( $allowed, $context ) {
	if ( 'post' !== $context ) {
		return $allowed;
	}
	$everywhere = array( 'class', 'id', 'style', 'title', 'lang', 'dir', 'slot', 'role', 'aria-label', 'data-*' );
	foreach ( ds_elements_tags() as $tag => $known ) {
		$allowed[ $tag ] = array_fill_keys( array_merge( array_keys( $known['attributes'] ), $everywhere ), true );
	}
	// Buttons that act on a diagram: `<button commandfor="raft" command="--crash leader">`.
	$allowed['button'] = array_merge( (array) ( $allowed['button'] ?? array() ), array_fill_keys( array( 'command', 'commandfor' ), true ) );
	foreach ( array( 'p', 'span', 'div', 'figcaption' ) as $tag ) {
		if ( is_array( $allowed[ $tag ] ?? null ) ) {
			// Older versions of WordPress remove `hidden`, which would give away the reasons of a challenge.
			$allowed[ $tag ] += array( 'slot' => true, 'hidden' => true );
		}
	}
	return $allowed;
}
add_filter( 'wp_kses_allowed_html', 'ds_elements_allow', 10, 2 );

/** `[ds raft-cluster nodes="5"]Five servers.[/ds]`; every tag is a shortcode too, such as `[ds-at time="1s" do="heal"]`. */
function ds_elements_shortcode( $given, $content, $name ) {
	$given = (array) $given;
	$tag   = 'ds' === $name ? 'ds-' . preg_replace( '/^ds-/', '', (string) ( $given[0] ?? '' ) ) : $name;
	if ( 'ds' === $name ) {
		unset( $given[0] );
	}
	if ( ! isset( ds_elements_tags()[ $tag ] ) ) {
		$known = implode( ', ', preg_grep( '/^ds-(at|note|node|link)$/', array_keys( ds_elements_tags() ), PREG_GREP_INVERT ) );
		/* translators: %s: names of elements */
		return '<p><strong>' . esc_html( sprintf( __( '[ds] must start with an element name. Choose from: %s.', 'ds-elements' ), str_replace( 'ds-', '', $known ) ) ) . '</strong></p>';
	}
	$attributes = '';
	foreach ( $given as $key => $value ) {
		// A word without a value is a boolean attribute, such as `paused`.
		$attributes .= is_int( $key ) ? " $value" : " $key=\"" . esc_attr( $value ) . '"';
	}
	// Removes the paragraphs and breaks that `wpautop` added, but not those of steps, captions and flowchart labels.
	$added  = '~(?:<pre\b.*?</pre>|<p\s.*?</p>)(*SKIP)(*FAIL)|</?p>|<br\s*/?>~s';
	$inside = preg_replace( $added, '', ds_elements_do_shortcode( (string) $content ) );
	return wp_kses( "<$tag$attributes>$inside</$tag>", 'post' );
}
