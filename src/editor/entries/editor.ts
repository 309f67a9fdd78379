import '../editor.css';
